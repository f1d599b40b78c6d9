/** A worker for pool tests. It echoes messages, throws on `throw`, and loops forever on `spin`. */
self.onmessage = (event: MessageEvent<string | { readonly port: MessagePort }>) => {
  const { data } = event;
  if (data === 'throw') throw new Error('told to throw');
  if (data === 'spin') for (;;);
  if (typeof data === 'string') self.postMessage(`heard ${data}`);
  else data.port.postMessage('through the port');
};
