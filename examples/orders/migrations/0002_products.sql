insert into products values ('tea', 100, 100), ('coffee', 100, 100);
