CREATE TABLE accounts (id INT PRIMARY KEY, balance INT NOT NULL, detail JSONB, touched TIMESTAMPTZ);
INSERT INTO accounts VALUES (1, 100, '{}', NULL);
CREATE FUNCTION touch() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN NEW.touched := greatest(OLD.touched, now()); RETURN NEW; END $$;
CREATE TRIGGER touch BEFORE UPDATE ON accounts FOR EACH ROW EXECUTE FUNCTION touch();

CREATE OR REPLACE FUNCTION withdraw(amount INT, reason TEXT DEFAULT lower('Cash'), rate REAL DEFAULT 1)
RETURNS JSONB LANGUAGE plpgsql SECURITY DEFINER AS $$
DECLARE
  account accounts%ROWTYPE;
  rest accounts.balance%TYPE;
  label CONSTANT VARCHAR(20) := upper(reason);
  changed BIGINT;
  cause TEXT;
BEGIN
  SELECT * INTO STRICT account FROM accounts WHERE id = 1 FOR UPDATE;
  IF account.balance < amount THEN
    RAISE EXCEPTION 'only % of %', account.balance, amount USING HINT = format('%s', label), ERRCODE = 'P0001';
  END IF;
  UPDATE accounts SET detail = jsonb_build_object('was', account.balance), balance = balance - amount
  WHERE id = 1 RETURNING balance INTO rest;
  GET DIAGNOSTICS changed = ROW_COUNT;
  PERFORM pg_notify('paid', rest::text), concat(changed, rate);
  RETURN jsonb_build_object('rest', rest, 'accounts', (SELECT count(id) FROM accounts), 'found', FOUND);
EXCEPTION WHEN raise_exception THEN
  GET STACKED DIAGNOSTICS cause = MESSAGE_TEXT;
  RETURN jsonb_build_object('error', SQLERRM, 'cause', cause);
END $$;

-- run: withdraw(80)
-- run: withdraw(70)
