"""Drives redis-py with its default settings and one fixed address, in the protocol of client.py."""

import json
import sys

import redis

setup = json.loads(sys.argv[-1])
client = redis.Redis(setup["host"], setup["supervisors"][0])
print("ok", flush=True)
for line in sys.stdin:
    try:
        client.set(*line.split()[1:])
        print("ok", flush=True)
    except redis.RedisError as e:
        print("error %s: %s" % (type(e).__name__, e), flush=True)
