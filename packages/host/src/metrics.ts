/** Exposes a node's metrics in the Prometheus text format. */
import http from 'node:http';
import { Counter, Gauge, Histogram, Registry } from 'prom-client';

export class Metrics {
  readonly registry = new Registry();
  readonly sent = this.counter('barksim_messages_sent_total', 'Messages that the program sent', 'type');
  readonly received = this.counter('barksim_messages_received_total', 'Messages that the program handled', 'type');
  readonly dropped = this.counter('barksim_messages_dropped_total', 'Messages dropped before being sent', 'reason');
  readonly refused = this.counter('barksim_messages_refused_total', 'Messages rejected by `refusalOf`', 'peer');
  readonly bytes = this.counter('barksim_bytes_total', 'Bytes sent, received or synced to disk', 'kind');
  readonly reached = this.counter('barksim_reached_total', 'Calls to probe.sometimes', 'name');
  readonly syncSeconds = new Histogram({
    name: 'barksim_sync_seconds',
    help: 'Time taken to sync a group of writes',
    buckets: [0.001, 0.004, 0.016, 0.064, 0.25, 1, 4],
    registers: [this.registry],
  });

  constructor() {
    this.gauge('process_resident_memory_bytes', 'Resident memory', () => process.memoryUsage.rss());
  }

  /**
   * Registers a counter and returns its increment function, which is cheap because labels are resolved at scrape time.
   */
  counter(name: string, help: string, label: string): (value: string, count?: number) => void {
    const counts = new Map<string, number>();
    const counter: Counter = new Counter({
      name,
      help,
      labelNames: [label],
      registers: [this.registry],
      collect() {
        for (const [value, count] of counts) counter.inc({ [label]: value }, count);
        counts.clear();
      },
    });
    return (value, count = 1) => void counts.set(value, (counts.get(value) ?? 0) + count);
  }

  gauge(name: string, help: string, read: () => number): void {
    const gauge: Gauge = new Gauge({ name, help, registers: [this.registry], collect: () => gauge.set(read()) });
  }

  /** Creates an HTTP server for `/metrics`. The caller must call `listen` on it. */
  createServer(): http.Server {
    return http.createServer((request, response) => {
      if (request.url !== '/metrics') return void response.writeHead(404).end('expected /metrics\n');
      this.registry.metrics().then(
        (text) => response.writeHead(200, { 'content-type': this.registry.contentType }).end(text),
        (error) => response.writeHead(500).end(`${error}\n`),
      );
    });
  }
}
