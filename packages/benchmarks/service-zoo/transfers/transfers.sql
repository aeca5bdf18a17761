create table account (id int primary key, balance int not null);
insert into account values (1, 1000), (2, 1000), (3, 1000);
