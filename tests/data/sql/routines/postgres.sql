-- Each case names what `f(80)` leaves in `seen` when it runs alone. A rival can hold it at `gate`.

-- case: RETURN keeps the writes → 80
CREATE FUNCTION f(amount INT) RETURNS JSONB LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp AS $body$
DECLARE result JSONB;
BEGIN
  INSERT INTO seen VALUES (amount);
  RAISE NOTICE 'paid %', amount;
  result := jsonb_build_object('left', (SELECT v FROM t WHERE id = 1), 'text', format('%s', amount));
  IF amount > 0 THEN RETURN result; END IF;
  INSERT INTO seen VALUES (1);
END $body$

-- case: RAISE undoes them →
CREATE FUNCTION f(amount INT) RETURNS VOID AS $$
BEGIN
  INSERT INTO seen VALUES (amount);
  RAISE EXCEPTION 'no %', amount USING ERRCODE = 'check_violation';
END $$ LANGUAGE plpgsql

-- case: so does a missing RETURN →
CREATE FUNCTION f(amount INT) RETURNS INT AS 'BEGIN INSERT INTO seen VALUES (amount); END' LANGUAGE plpgsql

-- case: variables round, and parameters do not → 3 13 25 125
CREATE FUNCTION f(amount NUMERIC, rate NUMERIC(5, 1) DEFAULT 1.25, OUT whole INT) AS $$
DECLARE
  short CONSTANT NUMERIC(5, 1) := rate;
BEGIN
  SELECT v * 0.025 INTO whole FROM t WHERE id = 1;
  INSERT INTO seen VALUES (whole * 10 / 10), (short * 10), (f.rate * 100), (amount / 32 * 10);
END $$ LANGUAGE plpgsql

-- case: records have fields, and one NULL spoils IS NOT NULL → 2 3 180 400
CREATE FUNCTION f(amount t.v%TYPE) RETURNS VOID AS $$
DECLARE first t%ROWTYPE; other RECORD;
BEGIN
  SELECT * INTO first FROM t WHERE id = 1 FOR UPDATE;
  SELECT t.*, v * 2 AS twice FROM t WHERE id = 2 INTO other;
  first.v = first.v + amount;
  INSERT INTO seen VALUES (first.v), (other.twice);
  IF first IS NOT NULL THEN INSERT INTO seen VALUES (1);
  ELSIF other IS NOT NULL THEN INSERT INTO seen VALUES (other.id);
  END IF;
  SELECT * INTO first FROM t WHERE id = 7;
  IF first IS NULL THEN INSERT INTO seen VALUES (3); END IF;
END $$ LANGUAGE plpgsql

-- case: a query in IF leaves FOUND, but counts as one row → 1 2 5
CREATE FUNCTION f(amount INT) RETURNS TABLE (ok BOOLEAN, message TEXT) AS $$
DECLARE changed INT;
BEGIN
  UPDATE t SET v = v - amount WHERE id < 3;
  GET DIAGNOSTICS amount := ROW_COUNT;
  IF NOT EXISTS (SELECT 1 FROM t WHERE id = 9) THEN GET DIAGNOSTICS changed = ROW_COUNT; END IF;
  PERFORM 1 FROM t WHERE id = 7;
  IF (SELECT COUNT(*) FROM t) > 0 AND NOT FOUND THEN
    RETURN QUERY SELECT FALSE, format('%s', amount);
    INSERT INTO seen VALUES (5), (amount), (COALESCE(changed, 0));
  END IF;
END $$ LANGUAGE plpgsql

-- case: INTO locks only the first row, and each statement reads anew → 100 300
CREATE FUNCTION f(amount INT) RETURNS VOID AS $$
DECLARE low INT;
BEGIN
  SELECT v INTO low FROM t ORDER BY id FOR UPDATE;
  PERFORM 1 FROM gate WHERE id = 1 FOR UPDATE;
  amount := (SELECT v FROM t WHERE id = 3);
  INSERT INTO seen VALUES (low), (amount);
END $$ LANGUAGE plpgsql

-- case: STRICT and RETURNING want one row → 1 2 3
CREATE FUNCTION f(amount INT) RETURNS VOID AS $$
BEGIN
  BEGIN SELECT v INTO STRICT amount FROM t WHERE id = 7;
  EXCEPTION WHEN too_many_rows THEN NULL; WHEN no_data_found THEN INSERT INTO seen VALUES (1); END;
  BEGIN SELECT v INTO STRICT amount FROM t;
  EXCEPTION WHEN too_many_rows THEN INSERT INTO seen VALUES (2); END;
  BEGIN UPDATE t SET v = 0 RETURNING v INTO amount;
  EXCEPTION WHEN OTHERS THEN INSERT INTO seen VALUES (3); END;
END $$ LANGUAGE plpgsql

-- case: a handler undoes its block and frees its locks, but keeps the variables → 1 120
CREATE FUNCTION f(amount INT) RETURNS VOID AS $$
BEGIN
  INSERT INTO seen VALUES (1);
  BEGIN
    UPDATE t SET v = v - amount WHERE id = 2 RETURNING v INTO amount;
    INSERT INTO t (id) VALUES (9);
    UPDATE t SET v = -1 WHERE id = 3;
  EXCEPTION
    WHEN unique_violation THEN INSERT INTO seen VALUES (2);
    WHEN integrity_constraint_violation OR SQLSTATE '40001' THEN INSERT INTO seen VALUES (amount);
  END;
  PERFORM 1 FROM gate WHERE id = 1 FOR UPDATE;
END $$ LANGUAGE plpgsql

-- case: a handler that only reports leaves nothing →
CREATE FUNCTION f(amount INT) RETURNS JSON AS $$
BEGIN
  INSERT INTO seen VALUES (1);
  UPDATE t SET v = v - 2 * amount WHERE id = 1;
  RETURN json_build_object('ok', TRUE);
EXCEPTION WHEN OTHERS THEN RETURN json_build_object('error', SQLERRM);
END $$ LANGUAGE plpgsql

-- case: a procedure can commit, and CASE needs a branch → 1
CREATE PROCEDURE f(amount INT) LANGUAGE plpgsql AS $$
BEGIN
  <<first>> BEGIN
    CASE amount WHEN 70, 80 THEN INSERT INTO seen VALUES (1); EXIT first; ELSE NULL; END CASE;
    INSERT INTO seen VALUES (2);
  END first;
  COMMIT;
  INSERT INTO seen VALUES (3);
  CASE WHEN amount < 0 THEN NULL; END CASE;
END $$

-- case: a condition can take an advisory lock, and a variable can come first → 80
CREATE FUNCTION f(v INT) RETURNS VOID AS $$
#variable_conflict use_variable
BEGIN
  IF NOT pg_try_advisory_xact_lock(v) THEN RETURN; END IF;
  INSERT INTO seen SELECT v FROM t WHERE id = 1;
END $$ LANGUAGE plpgsql

-- case: in LANGUAGE sql a column comes first → 20
CREATE FUNCTION f(v INT) RETURNS INT LANGUAGE sql AS $$
  UPDATE t SET v = v - f.v WHERE id = 1;
  INSERT INTO seen SELECT v FROM t WHERE id = 1 RETURNING n
$$

-- case: parameters have numbers too → 82
CREATE FUNCTION f(INT, extra INT = 2) RETURNS VOID LANGUAGE sql AS $$ INSERT INTO seen VALUES ($1 + $2) $$

-- case: a function has its own variables, and its result has its type → 80 100 301
CREATE FUNCTION value_of(who INT, extra NUMERIC DEFAULT 0) RETURNS INT AS $$
DECLARE amount INT;
BEGIN
  SELECT v INTO amount FROM t WHERE id = who;
  RETURN amount + extra;
END $$ LANGUAGE plpgsql;
CREATE FUNCTION f(amount INT) RETURNS VOID AS $$
DECLARE first INT := value_of(1);
BEGIN
  PERFORM id FROM gate FOR UPDATE;
  INSERT INTO seen VALUES (public.value_of(value_of(1) / 100 + 2, extra => 0.6));
  INSERT INTO seen VALUES (first), (amount);
END $$ LANGUAGE plpgsql

-- case: an error goes to the caller's handler, which undoes the callee's writes → 2 3
CREATE FUNCTION take(who INT, amount INT) RETURNS VOID AS $$
BEGIN
  BEGIN INSERT INTO seen VALUES (who + 10); EXCEPTION WHEN unique_violation THEN NULL; END;
  IF who = 2 THEN RAISE EXCEPTION 'not this one'; END IF;
  UPDATE t SET v = v - amount WHERE id = who;
END $$ LANGUAGE plpgsql;
CREATE FUNCTION f(amount INT) RETURNS VOID AS $$
BEGIN
  BEGIN PERFORM take(1, amount * 2); EXCEPTION WHEN check_violation THEN INSERT INTO seen VALUES (3); END;
  BEGIN PERFORM take(2, amount); EXCEPTION WHEN OTHERS THEN INSERT INTO seen VALUES (2); END;
END $$ LANGUAGE plpgsql

-- case: OUT parameters come back from CALL and from FROM → 20 100 160
CREATE PROCEDURE twice(INOUT amount INT) AS $$ BEGIN amount := amount * 2; END $$ LANGUAGE plpgsql;
CREATE FUNCTION pay(amount INT, OUT was INT, OUT rest INT) AS $$
BEGIN
  UPDATE t SET v = v - amount WHERE id = 1 RETURNING v + amount, v INTO was, rest;
END $$ LANGUAGE plpgsql;
CREATE FUNCTION f(amount INT) RETURNS VOID AS $$
DECLARE paid RECORD;
BEGIN
  SELECT * INTO paid FROM pay(amount);
  CALL twice(amount);
  INSERT INTO seen VALUES (paid.was), (paid.rest), (amount);
END $$ LANGUAGE plpgsql

-- case: a function in a condition runs only if it decides → 1
CREATE FUNCTION locks(who INT) RETURNS BOOLEAN LANGUAGE sql AS $$ SELECT v > 0 FROM t WHERE id = who FOR UPDATE $$;
CREATE FUNCTION f(amount INT) RETURNS VOID AS $$
BEGIN
  IF amount < 0 AND locks(1) OR locks(2) THEN INSERT INTO seen VALUES (1); END IF;
  PERFORM id FROM gate FOR UPDATE;
END $$ LANGUAGE plpgsql

-- case: a STABLE function reads anew in each statement that calls it → 300 1300
CREATE FUNCTION third() RETURNS INT STABLE LANGUAGE sql AS $$ SELECT v FROM t WHERE id = 3 $$;
CREATE FUNCTION f(amount INT) RETURNS VOID AS $$
DECLARE early INT := third();
BEGIN
  PERFORM id FROM gate FOR UPDATE;
  INSERT INTO seen VALUES (early), (1000 + (SELECT 0) + early);
  UPDATE e SET v = 0 WHERE id = 1;
  early := third();
  UPDATE e SET v = early WHERE id = 1;
END $$ LANGUAGE plpgsql

-- case: a procedure that another calls may commit → 1
CREATE PROCEDURE first() AS $$ BEGIN INSERT INTO seen VALUES (1); COMMIT; END $$ LANGUAGE plpgsql;
CREATE PROCEDURE f(amount INT) AS $$
BEGIN
  CALL first();
  UPDATE t SET v = v - amount * 2 WHERE id = 1;
END $$ LANGUAGE plpgsql

-- case: a trigger's statements have their own snapshots, and can lose an update → 220
CREATE FUNCTION charge() RETURNS trigger AS $$
DECLARE was INT;
BEGIN
  SELECT v INTO was FROM t WHERE id = 3;
  PERFORM id FROM gate FOR UPDATE;
  UPDATE t SET v = was - NEW.v WHERE id = 3;
  INSERT INTO seen SELECT v FROM t WHERE id = 3;
  RETURN NEW;
END $$ LANGUAGE plpgsql;
CREATE TRIGGER charge BEFORE INSERT ON e FOR EACH ROW EXECUTE FUNCTION charge();
CREATE FUNCTION f(amount INT) RETURNS VOID LANGUAGE sql AS $$ INSERT INTO e VALUES (5, amount) $$

-- case: BEFORE runs row by row and by name, and AFTER when all rows are written → 1130 1241 2261 2361
CREATE FUNCTION note() RETURNS trigger AS $$
DECLARE calls INT; total INT; untouched INT;
BEGIN
  IF untouched IS NOT NULL THEN RAISE EXCEPTION 'a variable has lasted'; END IF;
  untouched := 1;
  SELECT COUNT(*) INTO calls FROM seen;
  SELECT SUM(v) INTO total FROM e;
  IF TG_WHEN = 'BEFORE' THEN
    INSERT INTO seen VALUES (1100 + calls * 100 + total);
    NEW.v := NEW.v * 2;
  ELSE
    INSERT INTO seen VALUES (2000 + calls * 100 + total - 2);
  END IF;
  RETURN NEW;
END $$ LANGUAGE plpgsql;
CREATE FUNCTION less() RETURNS trigger AS $$ BEGIN NEW.v = NEW.v - 1 + NEW.id - 1; RETURN NEW; END $$ LANGUAGE plpgsql;
CREATE TRIGGER z_less BEFORE UPDATE ON e FOR EACH ROW EXECUTE FUNCTION less();
CREATE TRIGGER b_note BEFORE UPDATE ON e FOR EACH ROW EXECUTE FUNCTION note();
CREATE TRIGGER a_note AFTER UPDATE ON e FOR EACH ROW EXECUTE PROCEDURE note();
CREATE FUNCTION f(amount INT) RETURNS VOID LANGUAGE sql AS $$ UPDATE e SET v = v + 1 $$

-- case: a BEFORE trigger mends or skips a row before its constraints → 2 80 999
CREATE FUNCTION mend() RETURNS trigger AS $$
BEGIN
  IF NEW.id = 6 THEN RETURN NULL; END IF;
  NEW.v := LEAST(COALESCE(NEW.v, 80), 999);
  RETURN NEW;
END $$ LANGUAGE plpgsql;
CREATE TRIGGER mend BEFORE INSERT ON e FOR EACH ROW EXECUTE FUNCTION mend();
CREATE FUNCTION f(amount INT) RETURNS VOID AS $$
DECLARE written INT;
BEGIN
  INSERT INTO e VALUES (5, NULL), (6, 1), (7, 5000);
  GET DIAGNOSTICS written = ROW_COUNT;
  INSERT INTO seen SELECT v FROM e WHERE id > 2;
  INSERT INTO seen VALUES (written);
END $$ LANGUAGE plpgsql

-- case: an upsert fires for the insert that it tries, and the update that it makes → 1080 2100 4100
CREATE FUNCTION note() RETURNS trigger AS $$
BEGIN
  IF TG_OP = 'INSERT' AND TG_WHEN = 'BEFORE' THEN INSERT INTO seen VALUES (1000 + NEW.v);
  ELSIF TG_OP = 'INSERT' THEN INSERT INTO seen VALUES (3000 + NEW.v);
  ELSIF TG_WHEN = 'BEFORE' THEN INSERT INTO seen VALUES (2000 + NEW.v);
  ELSE INSERT INTO seen VALUES (4000 + NEW.v); END IF;
  RETURN COALESCE(NEW, OLD);
END $$ LANGUAGE plpgsql;
CREATE TRIGGER early BEFORE INSERT OR UPDATE ON e FOR EACH ROW EXECUTE FUNCTION note();
CREATE TRIGGER late AFTER INSERT OR UPDATE ON e FOR EACH ROW EXECUTE FUNCTION note();
CREATE FUNCTION f(amount INT) RETURNS VOID LANGUAGE sql AS $$
  INSERT INTO e VALUES (2, amount) ON CONFLICT (id) DO UPDATE SET v = e.v + EXCLUDED.v
$$

-- case: WHEN and UPDATE OF choose the rows, and RETURN NEW skips a delete → 20 100
CREATE FUNCTION note() RETURNS trigger AS $$ BEGIN INSERT INTO seen VALUES (OLD.v); RETURN NEW; END $$ LANGUAGE plpgsql;
CREATE TRIGGER moved AFTER UPDATE OF v ON e FOR EACH ROW WHEN (OLD.v IS DISTINCT FROM NEW.v) EXECUTE FUNCTION note();
CREATE TRIGGER gone BEFORE DELETE ON e FOR EACH ROW EXECUTE FUNCTION note();
CREATE TRIGGER dropped BEFORE UPDATE ON e FOR EACH ROW EXECUTE FUNCTION note();
DROP TRIGGER dropped ON e;
CREATE FUNCTION f(amount INT) RETURNS VOID AS $$
BEGIN
  UPDATE e SET v = v + (id - 1) * amount;
  UPDATE e SET id = id;
  DELETE FROM e WHERE id = 2;
END $$ LANGUAGE plpgsql

-- case: a trigger's error undoes its statement, up to the caller's handler → 1 7
CREATE FUNCTION guard() RETURNS trigger AS $$
BEGIN
  BEGIN UPDATE t SET v = v - 150 WHERE id = NEW.id; EXCEPTION WHEN check_violation THEN NULL; END;
  IF NEW.v > 90 THEN RAISE EXCEPTION 'too much'; END IF;
  RETURN NULL;
END $$ LANGUAGE plpgsql;
CREATE TRIGGER guard AFTER UPDATE ON e FOR EACH ROW EXECUTE FUNCTION guard();
CREATE FUNCTION f(amount INT) RETURNS VOID AS $$
BEGIN
  BEGIN UPDATE e SET v = v + amount; EXCEPTION WHEN raise_exception THEN INSERT INTO seen VALUES (7); END;
  UPDATE e SET v = 1 WHERE id = 1;
  INSERT INTO seen SELECT MIN(v) FROM e;
END $$ LANGUAGE plpgsql

-- case: a trigger fires another, and one that guards itself may recur → 81
CREATE FUNCTION odd() RETURNS trigger AS $$
BEGIN
  IF NEW.v % 2 = 0 THEN UPDATE e SET v = v + 1 WHERE id = NEW.id; ELSE INSERT INTO seen VALUES (NEW.v); END IF;
  RETURN NULL;
END $$ LANGUAGE plpgsql;
CREATE TRIGGER odd AFTER INSERT OR UPDATE ON e FOR EACH ROW EXECUTE FUNCTION odd();
CREATE FUNCTION f(amount INT) RETURNS VOID LANGUAGE sql AS $$ INSERT INTO e VALUES (5, amount) $$

-- case: the setup's rows fire the triggers above them → 7 80
CREATE FUNCTION note() RETURNS trigger AS $$ BEGIN INSERT INTO seen VALUES (NEW.v); RETURN NEW; END $$ LANGUAGE plpgsql;
INSERT INTO e VALUES (3, 6);
CREATE TRIGGER note AFTER INSERT ON e FOR EACH ROW EXECUTE FUNCTION note();
INSERT INTO e VALUES (4, 7);
CREATE FUNCTION f(amount INT) RETURNS VOID LANGUAGE sql AS $$ INSERT INTO e VALUES (5, amount) $$

-- case: a function that returns a table gives its row, or none → 2 20
CREATE FUNCTION rest(who INT, amount INT) RETURNS TABLE (enough BOOLEAN, left_over INT, why JSONB) AS $$
BEGIN
  IF who = 2 THEN RETURN; END IF;
  RETURN QUERY SELECT v >= amount, v - amount, jsonb_build_object('v', v) FROM t WHERE id = who FOR UPDATE;
END $$ LANGUAGE plpgsql;
CREATE FUNCTION f(amount INT) RETURNS JSON AS $$
DECLARE first RECORD; report JSON;
BEGIN
  SELECT r.left_over INTO first FROM rest(1, amount) r;
  INSERT INTO seen VALUES (first.left_over) RETURNING to_json(seen.*) INTO report;
  SELECT left_over INTO amount FROM rest(2, amount);
  IF NOT FOUND AND amount IS NULL THEN INSERT INTO seen VALUES (2); END IF;
  RETURN report;
END $$ LANGUAGE plpgsql

-- case: a FOR locks all its rows before the first turn, and keeps the last → 1 3 180 280 380
CREATE FUNCTION f(amount INT) RETURNS VOID AS $$
DECLARE item RECORD;
BEGIN
  FOR item IN SELECT * FROM t ORDER BY id FOR UPDATE LOOP
    PERFORM 1 FROM gate FOR UPDATE;
    UPDATE t SET v = v + 1000 WHERE id > item.id;
    INSERT INTO seen VALUES (item.v + amount);
  END LOOP;
  IF FOUND THEN INSERT INTO seen VALUES (item.id); END IF;
  FOR item IN (SELECT * FROM t WHERE id > 3) LOOP RETURN; END LOOP;
  IF NOT FOUND AND item.id IS NULL THEN INSERT INTO seen VALUES (1); END IF;
END $$ LANGUAGE plpgsql

-- case: loops count, skip and leave → 7 11 13 21 23 52 53 84
CREATE FUNCTION f(amount INT) RETURNS VOID AS $$
DECLARE i INT := 7; most INT := 3;
BEGIN
  <<tens>> FOR i IN 1..most LOOP
    most := 1;
    FOR j IN REVERSE 3 .. 1 LOOP
      CONTINUE WHEN j = 2;
      PERFORM 1 FROM t WHERE id = 9;
      EXIT tens WHEN i = 3;
      INSERT INTO seen VALUES (10 * i + j);
    END LOOP;
    i := 9;
  END LOOP tens;
  IF FOUND THEN INSERT INTO seen VALUES (i); END IF;
  WHILE most < 3 LOOP most := most + 1; INSERT INTO seen VALUES (50 + most); END LOOP;
  LOOP amount := amount + 1; EXIT WHEN amount % 4 = 0; END LOOP;
  INSERT INTO seen VALUES (amount);
END $$ LANGUAGE plpgsql

-- case: a loop tries again after an error → 3
CREATE FUNCTION f(amount INT) RETURNS VOID AS $$
DECLARE key INT := 1;
BEGIN
  LOOP
    BEGIN
      INSERT INTO e VALUES (key, amount);
      EXIT;
    EXCEPTION WHEN unique_violation THEN key := key + 1;
    END;
  END LOOP;
  INSERT INTO seen VALUES (key);
END $$ LANGUAGE plpgsql

-- case: a FOR keeps the snapshot of its start, and needs both bounds → 2 200 300
CREATE PROCEDURE f(amount INT) AS $$
DECLARE got INT;
BEGIN
  FOR got IN SELECT v FROM t WHERE v > 2 * amount ORDER BY id LOOP
    PERFORM 1 FROM gate FOR UPDATE;
    UPDATE t SET v = v WHERE id = 2;
    INSERT INTO seen VALUES (got);
  END LOOP;
  SELECT v INTO got FROM e WHERE id = 7;
  BEGIN
    FOR i IN 1..got LOOP NULL; END LOOP;
  EXCEPTION WHEN null_value_not_allowed THEN INSERT INTO seen VALUES (2);
  END;
END $$ LANGUAGE plpgsql

-- case: a WITH that only finds the rows of a write → 1 282
CREATE FUNCTION f(amount INT) RETURNS VOID AS $$
DECLARE got INT; item RECORD;
BEGIN
  WITH next AS (SELECT id FROM t WHERE id = 2 FOR UPDATE SKIP LOCKED)
  UPDATE t SET v = v + amount FROM next WHERE t.id = next.id RETURNING t.v + t.id INTO got;
  INSERT INTO seen VALUES (got);
  FOR item IN
    WITH old AS (SELECT e.id FROM e ORDER BY id FOR UPDATE SKIP LOCKED LIMIT 1),
      gone AS (DELETE FROM e WHERE id IN (SELECT id FROM old) RETURNING id)
    SELECT * FROM gone
  LOOP
    INSERT INTO seen VALUES (item.id);
  END LOOP;
  PERFORM 1 FROM gate FOR UPDATE;
END $$ LANGUAGE plpgsql

-- case: a foreign key to a unique column locks the parent's key → 3 9
CREATE UNIQUE INDEX by_v ON e (v);
CREATE TABLE child (id SERIAL PRIMARY KEY, v INT DEFAULT 10 REFERENCES e (v));
CREATE FUNCTION f(amount INT) RETURNS VOID AS $$
BEGIN
  INSERT INTO child DEFAULT VALUES;
  INSERT INTO child (v) VALUES (20);
  PERFORM 1 FROM gate FOR UPDATE;
  INSERT INTO seen SELECT SUM(id) FROM child;
  BEGIN INSERT INTO child (v) VALUES (1); EXCEPTION WHEN foreign_key_violation THEN INSERT INTO seen VALUES (9); END;
END $$ LANGUAGE plpgsql

-- case: a branch that no run takes need not be modelled → 80
CREATE FUNCTION f(amount INT) RETURNS VOID AS $$
BEGIN
  IF amount > 100 THEN
    UPDATE t SET v = e.v FROM e WHERE e.id = t.id;
    INSERT INTO seen VALUES (pg_backend_pid());
  ELSE
    INSERT INTO seen VALUES (amount);
  END IF;
END $$ LANGUAGE plpgsql

-- case: a name in quotes is another name → 1 2 80
CREATE FUNCTION note() RETURNS trigger AS $$
DECLARE "N" INT := 1; n INT := 2;
BEGIN
  IF TG_NAME = 'A1' THEN INSERT INTO seen VALUES ("N"), (N); ELSE INSERT INTO seen VALUES (3); END IF;
  RETURN NULL;
END $$ LANGUAGE plpgsql;
CREATE TRIGGER "A1" AFTER UPDATE ON e FOR EACH ROW EXECUTE FUNCTION note();
CREATE TRIGGER a1 AFTER UPDATE ON e FOR EACH ROW EXECUTE FUNCTION note();
DROP TRIGGER A1 ON e;
CREATE FUNCTION f(amount INT) RETURNS VOID AS $$
BEGIN
  UPDATE e SET v = 0 WHERE id = 2;
  INSERT INTO seen VALUES (amount);
END $$ LANGUAGE plpgsql

-- case: the check of a foreign key runs among the triggers, by its name → 7 8
CREATE TABLE child (id INT PRIMARY KEY, parent INT REFERENCES seen (n));
CREATE TABLE orphan (id INT PRIMARY KEY, parent INT REFERENCES seen (n));
CREATE FUNCTION adopt() RETURNS trigger AS $$
BEGIN
  PERFORM 1 FROM gate FOR UPDATE;
  INSERT INTO seen VALUES (NEW.parent);
  RETURN NULL;
END $$ LANGUAGE plpgsql;
CREATE TRIGGER "RA" AFTER INSERT ON child FOR EACH ROW EXECUTE FUNCTION adopt();
CREATE TRIGGER "RZ" AFTER INSERT ON orphan FOR EACH ROW EXECUTE FUNCTION adopt();
CREATE FUNCTION f(amount INT) RETURNS VOID AS $$
BEGIN
  INSERT INTO child VALUES (1, 7), (2, 8);
  BEGIN
    INSERT INTO orphan VALUES (1, 9);
  EXCEPTION WHEN foreign_key_violation THEN NULL;
  END;
END $$ LANGUAGE plpgsql

-- case: UPDATE OF a generated column fires for its inputs, and after a BEFORE trigger for all → 11 22
CREATE TABLE plain (id INT PRIMARY KEY, qty INT, other INT, total INT GENERATED ALWAYS AS (qty * 10) STORED);
CREATE TABLE watched (id INT PRIMARY KEY, qty INT, other INT, total INT GENERATED ALWAYS AS (qty * 10) STORED);
INSERT INTO plain (id, qty, other) VALUES (1, 0, 11);
INSERT INTO watched (id, qty, other) VALUES (1, 0, 21);
CREATE FUNCTION note() RETURNS trigger AS $$
BEGIN INSERT INTO seen VALUES (NEW.other); RETURN NULL; END $$ LANGUAGE plpgsql;
CREATE FUNCTION pass() RETURNS trigger AS $$ BEGIN RETURN NEW; END $$ LANGUAGE plpgsql;
CREATE TRIGGER note AFTER UPDATE OF total ON plain FOR EACH ROW EXECUTE FUNCTION note();
CREATE TRIGGER note AFTER UPDATE OF total ON watched FOR EACH ROW EXECUTE FUNCTION note();
CREATE TRIGGER pass BEFORE UPDATE OF qty ON watched FOR EACH ROW EXECUTE FUNCTION pass();
CREATE FUNCTION f(amount INT) RETURNS VOID AS $$
BEGIN
  UPDATE plain SET qty = qty WHERE id = 1;
  UPDATE plain SET other = 12 WHERE id = 1;
  UPDATE watched SET other = 22 WHERE id = 1;
END $$ LANGUAGE plpgsql
