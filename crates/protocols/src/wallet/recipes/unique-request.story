run wallet/unique-request

task Send one request twice at once: the key lets only one through.
zh 同时发两次同一个请求：唯一键只放过一个。
run wallet/unique-request
expect balance alice 70.00
