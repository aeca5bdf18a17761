create table post (id text primary key, body text not null);
create table event (id serial primary key, post text not null references post);
create table notification (event integer primary key, message text not null);
