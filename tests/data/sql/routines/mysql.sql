-- Each case names what `f(80)` leaves in `seen` when it runs alone. A rival can hold it at `gate`.

-- case: each statement of a procedure commits → 100
CREATE DEFINER=`root`@`localhost` PROCEDURE `f`(IN amount INT) MODIFIES SQL DATA COMMENT 'pays'
BEGIN
  DECLARE old, passed INT DEFAULT 0;
  SELECT v INTO old FROM t WHERE id = 1 FOR UPDATE;
  INSERT INTO seen VALUES (old);
  SELECT id INTO passed FROM gate WHERE id = 1 FOR UPDATE;
  SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = 'too late';
END

-- case: a variable comes before a column, is not @v, and outlasts a miss → 5 81
CREATE PROCEDURE f(v DECIMAL(5, 0))
BEGIN
  SET @v = 5, v = v + 0.4;
  UPDATE t SET v = v + 1 WHERE id = 1;
  SELECT t.v INTO v FROM t WHERE id = 1;
  SELECT t.v INTO v FROM t WHERE id = 7;
  INSERT INTO seen VALUES (v), (@v);
END

-- case: queries in IF and SET take shared locks, if they are reached → 200
CREATE PROCEDURE f(amount INT)
main: BEGIN
  DECLARE passed INT;
  START TRANSACTION;
  IF amount < 0 AND EXISTS (SELECT 1 FROM t WHERE id = 3) OR NOT EXISTS (SELECT 1 FROM t WHERE id = 1) THEN
    ROLLBACK;
    LEAVE main;
  END IF;
  SET amount = (SELECT v FROM t WHERE id = 2);
  SELECT id INTO passed FROM gate WHERE id = 1 FOR UPDATE;
  INSERT INTO seen VALUES (amount);
  COMMIT;
END main

-- case: they wait outside a transaction too → 1
CREATE PROCEDURE f(amount INT)
main:BEGIN
  IF (SELECT v FROM t WHERE id = 1) < amount THEN LEAVE main; END IF;
  INSERT INTO seen VALUES (1);
END

-- case: ROW_COUNT() outlasts SET and IF, but not SET @a, INTO or COMMIT → 2 11 20 30
CREATE PROCEDURE f(amount INT)
BEGIN
  DECLARE a, b, c INT;
  UPDATE t SET v = v + 1 WHERE id IN (1, 2);
  SET a = 0;
  IF EXISTS (SELECT 1 FROM t WHERE id = 1) THEN SELECT ROW_COUNT() INTO a; END IF;
  GET DIAGNOSTICS b = ROW_COUNT;
  SET @a = 1;
  SET c = ROW_COUNT();
  UPDATE t SET v = v + 1 WHERE id = 1;
  COMMIT;
  INSERT INTO seen VALUES (a), (10 + b), (20 + c), (30 + ROW_COUNT());
END

-- case: the usual handler rolls back →
CREATE PROCEDURE f(amount INT)
BEGIN
  DECLARE EXIT HANDLER FOR SQLEXCEPTION BEGIN
    GET DIAGNOSTICS CONDITION 1 @message = MESSAGE_TEXT;
    ROLLBACK;
    RESIGNAL;
  END;
  START TRANSACTION;
  INSERT INTO seen VALUES (1);
  UPDATE t SET v = v - 2 * amount WHERE id = 1;
  COMMIT;
END

-- case: CONTINUE goes on, after the most exact handler → 1 121
CREATE PROCEDURE f(amount INT)
BEGIN
  DECLARE errors INT DEFAULT 0;
  DECLARE CONTINUE HANDLER FOR SQLEXCEPTION SET errors = errors + 10;
  DECLARE CONTINUE HANDLER FOR 1062 SET errors = errors + 1;
  DECLARE CONTINUE HANDLER FOR NOT FOUND SET errors = errors + 100;
  UPDATE t SET v = -1 WHERE id = 2;
  SET autocommit = 0;
  INSERT INTO seen VALUES (1);
  INSERT INTO seen VALUES (2), (1);
  INSERT INTO t (id) VALUES (9);
  SELECT v INTO amount FROM t WHERE id = 7;
  SIGNAL SQLSTATE '45000';
  INSERT INTO seen VALUES (errors);
  COMMIT;
  SET autocommit = 1;
END

-- case: EXIT leaves its own block → 2 4
CREATE PROCEDURE f(amount INT)
BEGIN
  BEGIN
    DECLARE EXIT HANDLER FOR SQLSTATE '23000' BEGIN ROLLBACK; INSERT INTO seen VALUES (2); END;
    START TRANSACTION;
    INSERT INTO seen VALUES (1);
    INSERT INTO t (id) VALUES (2);
    INSERT INTO seen VALUES (3);
  END;
  IF GET_LOCK('a', amount) = 1 THEN INSERT INTO seen VALUES (4); DO RELEASE_LOCK('a'); END IF;
END

-- case: a function is one statement, with one snapshot → 100 300
CREATE FUNCTION f(amount INT) RETURNS VARCHAR(20) CHARSET utf8mb4 DETERMINISTIC
BEGIN
  DECLARE old, passed INT;
  SET old = (SELECT v FROM t WHERE id = 1);
  SELECT id INTO passed FROM gate WHERE id = 1 FOR UPDATE;
  SELECT v INTO amount FROM t WHERE id = 3;
  INSERT INTO seen VALUES (old), (amount);
  RETURN CONCAT('left: ', FORMAT(old, 2));
END

-- case: a function's locks on a table that it writes are exclusive → 100
CREATE FUNCTION f(amount INT) RETURNS INT DETERMINISTIC
BEGIN
  DECLARE old, other INT;
  SELECT v INTO old FROM t WHERE id = 1;
  SELECT v INTO other FROM t WHERE id = 2 FOR SHARE;
  SELECT id INTO other FROM gate WHERE id = 1 FOR UPDATE;
  INSERT INTO seen VALUES (old);
  IF old < amount THEN SIGNAL SQLSTATE '45000'; END IF;
  UPDATE t SET v = old - amount WHERE id = 1;
  RETURN 1;
END

-- case: a function's IF takes exclusive locks on a table that it writes → 1
CREATE FUNCTION f(amount INT) RETURNS INT DETERMINISTIC BEGIN
  IF (SELECT v FROM t WHERE id = 2) > amount THEN INSERT INTO seen VALUES (1); END IF;
  UPDATE t SET v = v - amount WHERE id = 1;
  RETURN 0;
END

-- case: a function's IF takes no exclusive lock on a table that another function only reads → 100
CREATE FUNCTION value_of(who INT) RETURNS INT READS SQL DATA RETURN (SELECT v FROM t WHERE id = who);
CREATE FUNCTION f(amount INT) RETURNS INT DETERMINISTIC BEGIN
  IF (SELECT v FROM t WHERE id = 2) > amount THEN INSERT INTO seen VALUES (value_of(1)); END IF;
  UPDATE t SET v = v - amount WHERE id = 1;
  RETURN 0;
END

-- case: CASE calls its operand's function once → 1
CREATE FUNCTION noted(amount INT) RETURNS INT DETERMINISTIC BEGIN
  INSERT INTO seen VALUES (1);
  RETURN amount;
END;
CREATE PROCEDURE f(amount INT) BEGIN
  CASE noted(amount) WHEN 1 THEN DELETE FROM t; WHEN 2 THEN DELETE FROM t; ELSE UPDATE t SET v = 0 WHERE id = 1; END CASE;
END

-- case: procedures and functions hand values to their callers → 100 160 300
CREATE FUNCTION value_of(who INT) RETURNS INT READS SQL DATA BEGIN
  DECLARE amount INT;
  SELECT v INTO amount FROM t WHERE id = who;
  RETURN amount;
END;
CREATE PROCEDURE twice(INOUT amount INT, OUT first INT) BEGIN
  SET amount = amount * 2, first = value_of(1);
END;
CREATE PROCEDURE f(amount INT) BEGIN
  DECLARE first, third INT;
  START TRANSACTION;
  CALL twice(amount, first);
  SELECT id INTO third FROM gate FOR UPDATE;
  SELECT value_of(3) INTO third;
  INSERT INTO seen VALUES (amount), (first), (third);
  COMMIT;
END

-- case: SET makes a function's expressions lock, and SELECT does not → 100 200
CREATE FUNCTION value_of(who INT) RETURNS INT READS SQL DATA RETURN (SELECT v FROM t WHERE id = who);
CREATE PROCEDURE f(amount INT) BEGIN
  DECLARE first, second INT;
  START TRANSACTION;
  SET second = value_of(2);
  SELECT value_of(1) INTO first;
  SELECT id INTO amount FROM gate FOR UPDATE;
  INSERT INTO seen VALUES (first), (second);
  COMMIT;
END

-- case: a function outside a transaction commits with its statement → 80 100
CREATE FUNCTION note(n INT) RETURNS INT DETERMINISTIC BEGIN
  INSERT INTO seen VALUES (n);
  RETURN (SELECT v FROM t WHERE id = 1);
END;
CREATE PROCEDURE f(amount INT) BEGIN
  SELECT note(amount) INTO amount;
  SELECT id INTO @gate FROM gate FOR UPDATE;
  INSERT INTO seen VALUES (amount);
END

-- case: a callee's error goes on after the CALL → 1 3 4
CREATE PROCEDURE take(amount INT) BEGIN
  INSERT INTO seen VALUES (1);
  UPDATE t SET v = v - amount WHERE id = 1;
  INSERT INTO seen VALUES (2);
END;
CREATE PROCEDURE f(amount INT) BEGIN
  DECLARE CONTINUE HANDLER FOR SQLEXCEPTION INSERT INTO seen VALUES (3);
  CALL take(amount * 2);
  INSERT INTO seen VALUES (4);
END

-- case: ROW_COUNT() and @name pass through a CALL → 2 81
CREATE PROCEDURE both_rows() BEGIN
  SET @more = @amount + 1;
  UPDATE e SET v = v + 1;
END;
CREATE PROCEDURE f(amount INT) BEGIN
  SET @amount = amount;
  CALL both_rows;
  SET amount = ROW_COUNT();
  INSERT INTO seen VALUES (amount), (@more);
END

-- case: a trigger's SELECT has its statement's snapshot, and can lose an update → 220 300
CREATE TRIGGER charge BEFORE INSERT ON e FOR EACH ROW BEGIN
  DECLARE was, again INT;
  SELECT v INTO was FROM t WHERE id = 3;
  SELECT id INTO again FROM gate FOR UPDATE;
  SELECT v INTO again FROM t WHERE id = 3;
  UPDATE t SET v = was - NEW.v WHERE id = 3;
  INSERT INTO seen VALUES (was - NEW.v), (again);
END;
CREATE PROCEDURE f(amount INT) INSERT INTO e VALUES (5, amount)

-- case: in a trigger of an INSERT, an expression takes shared locks → 200
CREATE TRIGGER look AFTER INSERT ON e FOR EACH ROW BEGIN
  DECLARE second INT DEFAULT (SELECT v FROM t WHERE id = 2);
  INSERT INTO seen VALUES (second);
  UPDATE gate SET id = id;
END;
CREATE PROCEDURE f(amount INT) INSERT INTO e VALUES (5, amount)

-- case: in one of an UPDATE, it does above read committed, and a DELETE's subquery too → 200
CREATE TRIGGER look AFTER UPDATE ON e FOR EACH ROW BEGIN
  INSERT INTO seen VALUES ((SELECT v FROM t WHERE id = 2));
  DELETE FROM seen WHERE n = (SELECT v FROM t WHERE id = 3);
  UPDATE gate SET id = id;
END;
CREATE PROCEDURE f(amount INT) UPDATE e SET v = amount WHERE id = 1

-- case: in one of a DELETE, the subquery of an UPDATE locks only above read committed → 10
CREATE TRIGGER look BEFORE DELETE ON e FOR EACH ROW BEGIN
  INSERT INTO seen VALUES (0);
  UPDATE t SET v = (SELECT OLD.v FROM gate WHERE id = 1) WHERE id = 2;
  DELETE FROM seen WHERE n = (SELECT id - 1 FROM gate WHERE id = 1);
  INSERT INTO seen SELECT v FROM t WHERE id = 2;
END;
CREATE PROCEDURE f(amount INT) DELETE FROM e WHERE id = 1

-- case: triggers run row by row, by age or as they say, also for a row that stays → 1030 1142 2142 2242
CREATE TRIGGER doubles BEFORE UPDATE ON e FOR EACH ROW BEGIN
  DECLARE calls, total INT;
  SELECT COUNT(*) INTO calls FROM seen;
  SELECT SUM(v) INTO total FROM e;
  INSERT INTO seen VALUES (1000 + calls * 50 + total);
  SET NEW.v = NEW.v * 2;
END;
CREATE TRIGGER lowers BEFORE UPDATE ON e FOR EACH ROW PRECEDES doubles SET NEW.v = IF(OLD.id = 2, 10, NEW.v);
CREATE TRIGGER late AFTER UPDATE ON e FOR EACH ROW BEGIN
  DECLARE total INT;
  SELECT SUM(v) INTO total FROM e;
  INSERT INTO seen VALUES (2000 + OLD.id * 100 + total);
END;
CREATE PROCEDURE f(amount INT) UPDATE e SET v = v + 1

-- case: an upsert fires for the insert that it tries, and the update that it makes → 1080 2020 4020
CREATE TRIGGER a BEFORE INSERT ON e FOR EACH ROW INSERT INTO seen VALUES (1000 + NEW.v);
CREATE TRIGGER b BEFORE UPDATE ON e FOR EACH ROW INSERT INTO seen VALUES (2000 + NEW.v);
CREATE TRIGGER c AFTER INSERT ON e FOR EACH ROW INSERT INTO seen VALUES (3000 + NEW.v);
CREATE TRIGGER d AFTER UPDATE ON e FOR EACH ROW IF OLD.v <=> NEW.v THEN INSERT INTO seen VALUES (4000 + NEW.v); END IF;
CREATE PROCEDURE f(amount INT) INSERT INTO e VALUES (2, amount) ON DUPLICATE KEY UPDATE v = v

-- case: SIGNAL in a trigger undoes the whole statement → 1
CREATE PROCEDURE refuse() SIGNAL SQLSTATE '45000';
CREATE TRIGGER guard AFTER UPDATE ON e FOR EACH ROW BEGIN
  UPDATE t SET v = v - 1 WHERE id = NEW.id;
  IF NEW.v > 90 THEN CALL refuse(); END IF;
END;
CREATE PROCEDURE f(amount INT) BEGIN
  DECLARE EXIT HANDLER FOR SQLEXCEPTION BEGIN ROLLBACK; INSERT INTO seen VALUES (1); END;
  UPDATE e SET v = v + amount;
END

-- case: a BEFORE trigger sees 0 for the id, and its inserts leave LAST_INSERT_ID() alone → 0 7 1007
CREATE TABLE tickets (id INT AUTO_INCREMENT PRIMARY KEY, fare INT NOT NULL) AUTO_INCREMENT = 7;
CREATE TABLE trail (id INT AUTO_INCREMENT PRIMARY KEY, ticket INT);
CREATE TRIGGER early BEFORE INSERT ON tickets FOR EACH ROW BEGIN
  INSERT INTO seen VALUES (NEW.id);
  SET NEW.fare = 1000;
END;
CREATE TRIGGER late AFTER INSERT ON tickets FOR EACH ROW BEGIN
  INSERT INTO seen VALUES (NEW.id + NEW.fare);
  INSERT INTO trail (ticket) VALUES (NEW.id);
END;
CREATE PROCEDURE f(amount INT) BEGIN
  INSERT INTO tickets (id) VALUES (NULL);
  INSERT INTO seen VALUES (LAST_INSERT_ID());
END

-- case: a missing row is a warning too → 1
CREATE PROCEDURE f(amount INT) BEGIN
  DECLARE EXIT HANDLER FOR SQLWARNING BEGIN INSERT INTO seen SET n = 1; END;
  SELECT v INTO amount FROM t WHERE id = 7;
  INSERT INTO seen SET n = 2;
END

-- case: := in an UPDATE has the row that it has locked → 2 100 101
CREATE PROCEDURE f(amount INT) BEGIN
  UPDATE t SET v = (@was := v) - 1 WHERE id = 1;
  UPDATE e SET v := @next := v + amount + 1, id = (SELECT @id := id) WHERE id = 2;
  INSERT INTO seen VALUES (@was), (@next), (@id);
END

-- case: a cursor reads and locks at its OPEN, and a miss changes no variable → 3 180 280 380
CREATE PROCEDURE f(amount INT)
BEGIN
  DECLARE done, passed, who, got INT DEFAULT 0;
  DECLARE items CURSOR FOR SELECT id, v FROM t WHERE id >= 1 ORDER BY id FOR UPDATE;
  DECLARE CONTINUE HANDLER FOR NOT FOUND SET done = 1;
  START TRANSACTION;
  OPEN items;
  each_item: LOOP
    FETCH items INTO who, got;
    IF done THEN LEAVE each_item; END IF;
    SELECT id INTO passed FROM gate WHERE id = 1 FOR UPDATE;
    UPDATE t SET v = v + 1000 WHERE id = 3;
    INSERT INTO seen VALUES (got + amount);
  END LOOP each_item;
  CLOSE items;
  INSERT INTO seen VALUES (who);
  COMMIT;
END

-- case: a plain cursor takes no locks, and a miss without a handler is an error → 100 200 300
CREATE PROCEDURE f(amount INT)
BEGIN
  DECLARE passed, got INT;
  DECLARE items CURSOR FOR SELECT v FROM t ORDER BY id;
  OPEN items;
  SELECT id INTO passed FROM gate WHERE id = 1 FOR UPDATE;
  WHILE TRUE DO
    FETCH NEXT FROM items INTO got;
    INSERT INTO seen VALUES (got);
  END WHILE;
  INSERT INTO seen VALUES (1);
END

-- case: ITERATE passes the test of a REPEAT → 1 3 81 82
CREATE PROCEDURE f(amount INT)
BEGIN
  DECLARE i INT DEFAULT 0;
  odd: REPEAT
    SET i = i + 1;
    IF i = 2 THEN ITERATE odd; END IF;
    INSERT INTO seen VALUES (i);
  UNTIL i >= 2 END REPEAT odd;
  WHILE amount < 82 DO SET amount = amount + 1; INSERT INTO seen VALUES (amount); END WHILE;
END

-- case: a foreign key to a unique column leaves the parent's row unlocked → 2 9
CREATE UNIQUE INDEX by_v ON e (v);
CREATE TABLE child (id INT PRIMARY KEY, v INT, FOREIGN KEY (v) REFERENCES e (v));
CREATE PROCEDURE f(amount INT)
BEGIN
  DECLARE passed INT;
  DECLARE CONTINUE HANDLER FOR 1452 INSERT INTO seen VALUES (9);
  START TRANSACTION;
  INSERT INTO child VALUES (1, 10), (2, 20);
  SELECT id INTO passed FROM gate WHERE id = 1 FOR UPDATE;
  INSERT INTO child VALUES (3, 1);
  INSERT INTO seen SELECT COUNT(*) FROM child;
  COMMIT;
END
