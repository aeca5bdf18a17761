/** Preloaded in the control, so that all hosts of a case fit on one machine and need no privileges. */
const dns = require('node:dns');
const net = require('node:net');

const LOOPBACK = '127.0.0.1';
const unprivileged = (port) => (Number(port) === 443 ? 47443 : port);

const { listen } = net.Server.prototype;
net.Server.prototype.listen = function (first, ...rest) {
  const options = /^\d+$/.test(first) ? { port: first } : first;
  if (options?.port === undefined) return listen.call(this, first, ...rest);
  const callback = rest.find((each) => typeof each === 'function');
  return listen.call(this, { ...options, port: unprivileged(options.port), host: LOOPBACK }, callback);
};

const { connect } = net.Socket.prototype;
net.Socket.prototype.connect = function (first, ...rest) {
  const isTls = this.encrypted && first.port !== undefined;
  return connect.call(this, isTls ? { ...first, port: unprivileged(first.port) } : first, ...rest);
};

for (const resolver of [dns, dns.promises]) {
  const { lookup } = resolver;
  resolver.lookup = (_name, ...rest) => lookup(LOOPBACK, ...rest);
}
