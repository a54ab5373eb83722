CREATE TYPE channel AS ENUM ('web', 'app');
CREATE TABLE accounts (
  id INT PRIMARY KEY,
  balance INT NOT NULL CHECK (balance > -1000),
  note VARCHAR(40) DEFAULT md5('none'),
  rate DOUBLE PRECISION NOT NULL DEFAULT 0.5,
  tags TEXT[],
  doubled NUMERIC(12, 2) GENERATED ALWAYS AS (floor(balance) * 2) STORED,
  seen_at TIMESTAMP WITH TIME ZONE,
  code TEXT,
  CONSTRAINT plain_code CHECK (code ~ '^[a-z]+$'),
  UNIQUE (code, id)
);
CREATE TABLE history (
  id BIGINT GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  account INT REFERENCES accounts (id) ON DELETE CASCADE,
  detail JSONB,
  origin INET,
  via channel,
  second BIGINT
);
CREATE INDEX history_recent ON history (account, id DESC) WHERE account IS NOT NULL;
INSERT INTO accounts (id, balance, tags, code) VALUES (1, 100, ARRAY['new', lower('VIP')], 'abc');

-- transaction: withdraw(amount)
BEGIN;
UPDATE accounts AS a
SET note = CASE WHEN balance > :amount THEN left(a.note, 9) ELSE to_char(now(), 'DD') END,
    rate = sqrt(rate) * 2,
    tags = array_append(tags, CAST(:amount AS TEXT)),
    seen_at = date_trunc('day', now() AT TIME ZONE 'UTC') + INTERVAL '1' DAY,
    balance = balance - :amount
WHERE id = 1 AND balance >= :amount;
INSERT INTO history (account, detail, origin, via, second)
VALUES (1, jsonb_build_object('amount', :amount, 'by', '{"a": 1}'::jsonb ->> 'a'), '::1', 'web'::channel,
        floor(extract(epoch FROM now())));
COMMIT;

-- run: withdraw(80)
-- run: withdraw(70)
