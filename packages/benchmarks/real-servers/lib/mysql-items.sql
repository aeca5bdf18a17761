create table item (id varchar(40) primary key, token char(36) default (uuid()), added datetime(6) default now(6));
