create table purchase (id uuid primary key, is_shipped boolean not null default false);
create table attempt (purchase uuid not null references purchase, number integer not null);
