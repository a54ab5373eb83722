-- lesson: the-event-that-came-late
-- mistake: SELECT balance, version INTO => SELECT balance, :number INTO
CREATE TABLE accounts (id INT PRIMARY KEY, balance INT NOT NULL, version INT NOT NULL);
CREATE TABLE events (version INT PRIMARY KEY, balance INT NOT NULL);
INSERT INTO accounts VALUES (1, 100, 0);

-- transaction: debit(number, amount)
BEGIN;
UPDATE accounts SET balance = balance - :amount, version = version + 1 WHERE id = 1;
SELECT balance, version INTO :balance, :version FROM accounts WHERE id = 1;
INSERT INTO events VALUES (:version, :balance);
COMMIT;

-- run: debit(1, 30)
-- run: debit(2, 50)

-- never: last_event_is_not_the_balance
SELECT * FROM events
WHERE version = (SELECT MAX(version) FROM events) AND balance <> (SELECT balance FROM accounts WHERE id = 1);
