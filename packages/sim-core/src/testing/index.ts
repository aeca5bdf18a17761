/** Tools for unit tests of a node program, without a simulation. */
export { ScriptedDisk } from './scripted-disk.ts';
export { ScriptedHost, type Sent } from './scripted-host.ts';
export { scriptNode, ScriptedNode } from './scripted-node.ts';
