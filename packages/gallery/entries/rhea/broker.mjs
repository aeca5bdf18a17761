// Sends a message to each receiver every second.
import rhea from 'rhea';

for (const event of ['disconnected', 'connection_error', 'protocol_error', 'error']) rhea.on(event, () => {});
rhea.on('sender_open', ({ sender }) => {
  setInterval(() => {
    if (sender.is_open() && sender.sendable()) sender.send({ body: 'x'.repeat(5000) });
  }, 1000);
});
rhea.listen({ port: 5672, idle_time_out: 3000 });
