'use strict';

// Drives ioredis with the timeouts that docs/clients.md recommends.

const Redis = require('ioredis');
const { serve, setup } = require('./orders');

const { name, host, supervisors } = setup();
const redis = new Redis({
  sentinels: supervisors.map((port) => ({ host, port })),
  name,
  connectTimeout: 2000,
  commandTimeout: 2000,
  socketTimeout: 2000,
});
redis.on('error', () => {}); // It reconnects automatically; failed commands report their error.

serve({ write: (key, value) => redis.set(key, value) });
