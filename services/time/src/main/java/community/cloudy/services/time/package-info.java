/** The time of day for boxes without a clock or Internet: chrony, with neighbours as sources. */
package community.cloudy.services.time;
