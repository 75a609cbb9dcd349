"""A Celery application with Redis as its broker."""
from celery import Celery

import harness
from harness import setup

scheme = "redis" if setup.proxied else "sentinel"
app = Celery(broker=";".join(f"{scheme}://{setup.host}:{port}/{setup.database}" for port in setup.ports))
app.conf.worker_log_format = harness.LOG_FORMAT
if not setup.proxied:
    app.conf.broker_transport_options = {"master_name": setup.master}
if setup.recipe:
    app.conf.task_acks_late = True
    app.conf.task_publish_retry_policy = {"max_retries": 60}

job = app.task(name="job")(harness.run_job)

# One process, so that jobs run in order.
arguments = ["--quiet", "worker", "--concurrency=1"]
if setup.recipe:
    arguments += ["--without-mingle", "--without-gossip"]

harness.main(job.delay, lambda: app.worker_main(arguments))
