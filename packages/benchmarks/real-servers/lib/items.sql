create table item (id text primary key, token uuid default gen_random_uuid(), added timestamptz default now());
