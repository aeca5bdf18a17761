create table products (name text primary key, stock int not null, delivered int not null);
create table orders (id serial primary key, cart text not null, product text not null references products);
create table outbox (id serial primary key, cart text not null);
