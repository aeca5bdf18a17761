// VIOLATES the server thinks for 5 ms
// HOLE 1
node.after(0, 'answer', { client, text });
// END 1
