create table tag (id serial primary key, name text not null);
