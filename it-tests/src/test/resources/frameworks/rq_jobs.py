"""An RQ application."""
import redis
from redis.backoff import ConstantBackoff
from redis.retry import Retry
from rq import Queue, Worker

import harness
from harness import setup

retry = Retry(ConstantBackoff(0.5), 120)
options = dict(db=setup.database)
if setup.recipe:
    options.update(retry=retry, retry_on_error=[redis.ConnectionError])
if setup.proxied:
    connection = redis.Redis(setup.host, setup.ports[0], **options)
else:
    supervisors = [(setup.host, port) for port in setup.ports]
    connection = redis.Sentinel(supervisors).master_for(setup.master, **options)
queue = Queue(connection=connection)


class RetryingWorker(Worker):
    def check_for_suspension(self, burst):  # a pipeline, which redis-py 4.3 does not retry
        check = super().check_for_suspension
        retry.call_with_retry(lambda: check(burst), lambda error: None)


def work():
    worker = (RetryingWorker if setup.recipe else Worker)([queue], connection=connection)
    worker.work(logging_level="WARNING", log_format=harness.LOG_FORMAT)


harness.main(lambda number: queue.enqueue(harness.run_job, number), work)
