create table doctor (name text primary key, on_call boolean not null);
insert into doctor values ('alice', true), ('bob', true);
