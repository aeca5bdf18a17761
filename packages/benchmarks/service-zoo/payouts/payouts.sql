create table payout (id uuid primary key default gen_random_uuid(), invoice text not null, amount int not null);
create table journal (payout uuid not null references payout, entry text not null);
