'use strict';

// Drives ioredis with its default settings and one fixed address.

const Redis = require('ioredis');
const { serve, setup } = require('./orders');

const { host, supervisors: [port] } = setup();
const redis = new Redis(port, host);
redis.on('error', () => {}); // It reconnects automatically; failed commands report their error.

serve({ write: (key, value) => redis.set(key, value) });
