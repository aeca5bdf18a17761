create function move_money(id uuid, source integer, target integer, amount integer) returns uuid as $$
  select from account where id in ($2, $3) order by id for update;
  update account set balance = balance + case id when $2 then -$4 else $4 end where id in ($2, $3);
  insert into transfer values ($1, $2, $3, $4) returning id;
$$ language sql volatile;
