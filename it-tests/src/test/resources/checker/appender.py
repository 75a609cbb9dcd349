"""Appends with redis-py. The class LibraryClient describes the input and output."""
import sys

import redis
from redis.backoff import NoBackoff
from redis.retry import Retry
from redis.sentinel import Sentinel


def address(text):
    host, port = text.split(":")
    return host, int(port)


authority, master, supervisors = sys.argv[1:]
# A retry could duplicate an append.
options = dict(username="app", password="APP_PASSWORD", ssl=True, ssl_ca_certs=authority,
               socket_timeout=5, retry=Retry(NoBackoff(), 0))
sentinel = Sentinel([address(s) for s in supervisors.split(",")], sentinel_kwargs=options, **options)
clients = {"sentinel": sentinel.master_for(master)}

for line in sys.stdin:
    route, key, value = line.split()
    if route not in clients:
        clients[route] = redis.Redis(*address(route), **options)
    try:
        reply = clients[route].rpush(key, value)
    except (redis.RedisError, OSError) as error:
        print(f"{route} {value}: {error!r}", file=sys.stderr)
        reply = error if isinstance(error, redis.ResponseError) else type(error).__name__
    print(reply, flush=True)
