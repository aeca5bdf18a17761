insert into account (id, balance) values (1, 100), (2, 100), (3, 100);
