import uuid

import redis
import requests
from settings import COPY, secret

client = redis.Redis(host=secret("redis"), password=secret("password"))
BANK = f"https://user:{secret('login')}@{secret('host')}.bank.example/{secret('path')}"


def pay(order):
    local = secret("variable")
    print(local)
    name, value = f"{secret('key')}:{order}", secret("value") + " with 空格"
    client.hset(secret("hash"), secret("field"), secret("bytes").encode() + b"\xff")
    client.eval(COPY, 1, name, value)
    assert client.get(name + ":copy").decode() == value
    requests.post(f"https://hooks.example/{secret('hook')}", data={secret("name"): secret("form")}, timeout=5)
    requests.post(
        f"{BANK}/charges?{secret('parameter')}={secret('query')}",
        json={"order": f"{secret('order')}-{order}", secret("dict"): [{"deep": secret("list")}]},
        headers={secret("header"): secret("token"), "Idempotency-Key": secret("prefix") + uuid.uuid4().hex},
        timeout=5,
    ).raise_for_status()
    return [secret("result")]
