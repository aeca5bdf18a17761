create table account (id int primary key, balance int not null);
insert into account values (1, 100), (2, 100);
create table payment (id int auto_increment primary key, amount int);

create user reader identified by 'of the file';
grant select on account to reader;

delimiter //
create procedure pay(cents int) begin insert into payment (amount) values (cents); select cents; end//
