// Takes the place of your rate limiter, because a simulation sends many requests from one address.
function pass(...args) {
  const next = args.at(-1);
  return next();
}

const create = () => Object.assign(pass, { resetKey() {} });

module.exports = create;
module.exports.rateLimit = create;
module.exports.rateLimiter = create;
module.exports.default = create;
module.exports.ipKeyGenerator = (address) => address;
