create table account (id integer primary key, balance integer not null);
create table transfer (id uuid primary key, source integer not null, target integer not null, amount integer not null);
