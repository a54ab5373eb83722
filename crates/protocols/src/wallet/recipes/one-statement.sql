-- Check and insert in a single statement, without BEGIN.
CREATE TABLE ledger (
  id INT PRIMARY KEY, account INT NOT NULL, amount INT NOT NULL
);
CREATE INDEX ledger_account ON ledger (account);
INSERT INTO ledger VALUES (1, 1, 100), (2, 2, 100), (3, 3, 100), (4, 4, 100);

-- transaction: withdraw(request, amount)
INSERT INTO ledger SELECT :request, 1, -:amount
  FROM ledger WHERE account = 1 HAVING SUM(amount) >= :amount;

-- run: withdraw(11, 80)
-- run: withdraw(12, 70)

-- never: overdraft
SELECT account FROM ledger GROUP BY account HAVING SUM(amount) < 0;
