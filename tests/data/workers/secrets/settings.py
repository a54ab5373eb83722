API_KEY = "MADEUP-query-1111"
CLIENT_SECRET = "MADEUP-body-3333"
MODE = "live-mode"
COPY = """-- MADEUP in a comment
redis.call('set', KEYS[1] .. ':copy', ARGV[1])
return {'MADEUP in a script', ARGV[1]}"""


def secret(place):
    return f"MADEUP-{place}-7"
