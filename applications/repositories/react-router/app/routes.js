export default [{ path: 'visits', file: 'visits.jsx' }];
