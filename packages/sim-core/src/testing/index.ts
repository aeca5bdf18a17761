/** Tools for unit testing a node program without running a simulation. */
export { ScriptedDisk } from './scripted-disk.ts';
export { ScriptedHost, type Sent } from './scripted-host.ts';
export { scriptNode, ScriptedNode } from './scripted-node.ts';
