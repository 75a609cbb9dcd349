'use strict';

// Reads one command per line and answers each with one line: "ok", "value X", "none" or "error WHY".

const readline = require('node:readline');

/** The connection settings: the last argument, in JSON. */
exports.setup = () => JSON.parse(process.argv[process.argv.length - 1]);

/** Executes commands one at a time until the input ends. */
exports.serve = async (client) => {
  console.log('ok');
  for await (const line of readline.createInterface({ input: process.stdin })) {
    try {
      console.log(await answer(client, line.split(' ')));
    } catch (e) {
      console.log('error ' + String(e && e.message).replaceAll('\n', ' '));
    }
  }
  process.exit(0);
};

async function answer(client, [order, key, value]) {
  switch (order) {
    case 'write':
      await client.write(key, value);
      return 'ok';
    case 'read': {
      const found = await client.read(key);
      return found === null ? 'none' : 'value ' + found;
    }
    case 'believed':
      return 'value ' + client.believed();
    default:
      throw new Error('unknown order: ' + order);
  }
}
