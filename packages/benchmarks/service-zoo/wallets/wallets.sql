create table wallet (id int primary key, balance int not null);
create table deposit (id text primary key, wallet int not null, amount int not null);
insert into wallet values (1, 0), (2, 0);
