"""What the applications share: their settings, the job, and the protocol with the test.

A producer reads one job number per line, and replies "ok" or the error. A worker prints
"completed job N" among its log lines.
"""
import json
import os
import sys
import time
from types import SimpleNamespace

setup = SimpleNamespace(**json.loads(os.environ["APPLICATION_SETUP"]))

LOG_FORMAT = "%(levelname)s %(asctime)s %(message)s"


def run_job(number):
    time.sleep(setup.job_millis / 1000)
    # Celery redirects sys.stdout to its log.
    os.write(1, b"completed job %d\n" % number)


def main(submit, work):
    if sys.argv[1] == "worker":
        work()
        return
    for line in sys.stdin:
        try:
            submit(int(line))
            print("ok", flush=True)
        except Exception as error:
            print(repr(error), flush=True)
