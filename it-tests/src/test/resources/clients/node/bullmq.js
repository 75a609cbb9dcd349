'use strict';

// Drives BullMQ with its default settings and one fixed address. A write adds a job and waits for the
// worker to complete it. It fails if the queue or the worker has reported an error since the last one.

const { Queue, Worker } = require('bullmq');
const { serve, setup } = require('./orders');

const { host, supervisors: [port] } = setup();
const connection = { host, port };
const queue = new Queue('jobs', { connection });
const worker = new Worker('jobs', async () => {}, { connection });

const errors = [];
let jobs = 0;
let wake = () => {};

for (const source of [queue, worker]) {
  source.on('error', (error) => {
    errors.push(error);
    wake();
  });
}
worker.on('completed', (job) => job.data.number === jobs && wake());

async function write(name) {
  const ended = new Promise((resolve) => (wake = resolve));
  await queue.add(name, { number: ++jobs });
  await ended;
  if (errors.length > 0) {
    throw errors.splice(0)[0];
  }
}

serve({ write });
